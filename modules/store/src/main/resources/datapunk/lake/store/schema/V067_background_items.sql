-- The latest choose-plays correction of an account.
create function play_choice(shard int) returns jsonb language sql stable as $$
    select value from correction where shard_key = $1 and value ->> 'kind' = 'choose-plays' order by number desc limit 1
$$;

-- Whether an item is not the user's own activity: a step of a redirect, a frame, a preview or another profile's play.
-- Chrome's transition has the type in its low byte, where 3 and 4 are frames. Bits 28 to 31 mark the start of a chain,
-- its end, and the two kinds of redirect.
create function is_background(feed text, attributes jsonb, choice jsonb) returns boolean language sql immutable as $$
    select case
        when $1 = 'netflix' then $2 -> 'supplemental' is not null and $3 ->> 'previews' is distinct from 'true'
                                 or $3 -> 'profiles' <> '[]' and not $3 -> 'profiles' @> ($2 -> 'profile')
        when $1 = 'firefox' then $2 ->> 'hidden' = '1'
        when $1 = 'safari' then $2 -> 'redirect_destination' is not null
        when $1 <> 'google.chrome' then false
        when $2 ->> 'transition' ~ '^-?[0-9]{1,10}$' then
            ($2 ->> 'transition')::bigint & 255 in (3, 4) or ($2 ->> 'transition')::bigint >> 28 & 15 in (1, 4, 5, 8, 9, 12, 13)
        else $2 ->> 'page_transition' in ('AUTO_SUBFRAME', 'MANUAL_SUBFRAME')
    end is true
$$;

-- The plays in Spotify's account data that have the time of their upload, while its extended history has their real time.
-- Only such offline plays have the attribute ts, which is at most 366 days later.
create function offline_copies(shard int, first timestamptz, beyond timestamptz)
returns table (stream int, t timestamptz, id uuid) language sql stable set jit = off as $$
    with account as materialized (
        select s.id::int as stream, b.first, b.last
        from stream s
        cross join lateral (select min(t) as first, max(t) as last from item
                            where shard_key = $1 and stream = s.id and t >= $2 and t < $3) b
        where s.shard_key = $1 and s.feed = 'spotify.account' and b.first is not null
    )
    select distinct c.*
    from account a
    cross join lateral (
        select t, title, t_end - t as length, to_timestamp(card_revision(attributes ->> 'ts')) - (t_end - t) as copy_start
        from stored_item
        where shard_key = $1 and stream = (select id from stream where shard_key = $1 and feed = 'spotify' and kind = 'watch')
          and t between a.first - interval '367 days' and a.last and attributes -> 'ts' is not null
        offset 0) o
    cross join lateral (
        select stream, t, id from item
        where shard_key = $1 and stream = a.stream and t between o.copy_start - interval '1 minute' and o.copy_start + interval '1 minute'
          and t_end - t = o.length and title = o.title
        offset 0) c
    -- Closer ones are merged like any two records of a play.
    where c.t between a.first and a.last and c.t > o.t + o.length + interval '10 minutes'
$$;

-- The items between two times that are no entries, for either reason.
create function background_items(shard int, first timestamptz, beyond timestamptz)
returns table (stream int, t timestamptz, id uuid) language sql stable as $$
    select i.*
    from stream s
    cross join lateral (
        select distinct stream, t, id from item
        where shard_key = $1 and stream = s.id::int and t >= $2 and t < $3 and isfinite(t)
          and is_background(s.feed, attributes, (select play_choice($1)))) i
    where s.shard_key = $1 and s.kind in ('web_visit', 'watch') and s.feed in ('netflix', 'firefox', 'safari', 'google.chrome')
    union all
    select * from offline_copies($1, $2, $3)
$$;
