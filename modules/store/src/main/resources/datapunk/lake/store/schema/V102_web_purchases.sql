-- Purchases belong to money, but those from Google stay in web; see KindGroup.selectAs.
create function is_web_purchase(kind text, feed text) returns boolean language sql immutable as $$
    select $1 = 'purchase' and $2 like 'google.%'
$$;

create or replace function selected_kind(kind text, feed text) returns text language sql immutable as $$
    select case when kind = 'memory' and feed in ('google.photos', 'icloud.photos') then 'media'
                when is_web_purchase(kind, feed) then 'app_use'
                when is_place_stream(kind, feed) then 'place' else kind end
$$;

-- The elements of a parse result say how many of its purchases belong to money.
create or replace function selected_counts(observations jsonb, elements jsonb) returns jsonb language plpgsql stable as $$
declare
    counts jsonb := move_count(observations, 'memory', 'media', (elements ->> 'albums')::bigint);
    kind   text;
begin
    foreach kind in array '{app_use,note,device_state,document}'::text[] loop
        counts := move_count(counts, kind, 'place', (elements ->> ('#places:' || kind))::bigint);
    end loop;
    return move_count(counts, 'purchase', 'app_use',
                      nullif(greatest((counts ->> 'purchase')::bigint - coalesce((elements ->> '#orders')::bigint, 0), 0), 0));
end
$$;

-- Whoever has left out purchases so far has chosen web, and not money.
update reading set without = array(select distinct k from unnest(array_replace(without, 'purchase', 'app_use')) k order by k)
where 'purchase' = any (without);
update import set without = array_remove(without, 'purchase') where 'purchase' = any (without);
update watched_folder set without = array_remove(without, 'purchase') where 'purchase' = any (without);
