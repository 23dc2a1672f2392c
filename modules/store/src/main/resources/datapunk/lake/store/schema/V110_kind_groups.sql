-- All purchases belong to money, and the group calendar is replaced by its two parts.
create or replace function selected_kind(kind text, feed text) returns text language sql immutable as $$
    select case when kind = 'memory' and feed in ('google.photos', 'icloud.photos') then 'media'
                when is_place_stream(kind, feed) then 'place' else kind end
$$;

create or replace function selected_counts(observations jsonb, elements jsonb) returns jsonb language plpgsql stable as $$
declare
    counts jsonb := move_count(observations, 'memory', 'media', (elements ->> 'albums')::bigint);
    kind   text;
begin
    foreach kind in array '{app_use,note,device_state,document}'::text[] loop
        counts := move_count(counts, kind, 'place', (elements ->> ('#places:' || kind))::bigint);
    end loop;
    return counts;
end
$$;

drop function is_web_purchase;

create or replace function stored_kind(selected text) returns text language sql immutable as $$
    select case when selected in ('music', 'films') then 'watch'
                when selected in ('google_purchase', 'other_purchase') then 'purchase' else selected end
$$;

-- A stored choice leaves out the same records as before; see PurchaseKind. Without web, these are Google's purchases too.
-- Without money, those that are in the lake stay there when their file is read again.
create function pg_temp.convert_choice(without text[], has_google boolean) returns text[] language sql as $$
    select array(select k from unnest(case
        when 'app_use' = any ($1) and 'purchase' <> all ($1) then $1 || '{google_purchase}'
        when 'app_use' <> all ($1) and $2 then array_replace($1, 'purchase', 'other_purchase')
        else $1 end) k order by k)
$$;

-- The element #orders is the number of the other purchases.
create function pg_temp.has_google(observations jsonb, elements jsonb) returns boolean language sql as $$
    select (($1 ->> 'purchase')::bigint > coalesce(($2 ->> '#orders')::bigint, 0)) is true
$$;

create function pg_temp.split_calendar(kinds text[]) returns text[] language sql as $$
    select array(select part
                 from unnest($1) with ordinality k(kind, position),
                      unnest(case when kind = 'calendar' then '{appointments,contacts}' else array[kind] end) part
                 group by part order by min(position), part)
$$;

set local lake.fence = off;

update import i
set without = pg_temp.convert_choice(without, exists (
    select from import_file f
    where f.shard_key = i.shard_key and f.import_id = i.id and pg_temp.has_google(f.observations, f.elements)))
where without && '{app_use,purchase}';

update watched_folder set without = pg_temp.convert_choice(without, false) where 'app_use' = any (without);

-- A complete reading names only the kinds that its content has.
update reading r
set without = array(
    select k from unnest(pg_temp.convert_choice(r.without, pg_temp.has_google(r.observations, r.elements))) k
    where not r.complete or selected_counts(r.observations, r.elements) -> stored_kind(k) is not null
    order by k)
where r.without && '{app_use,purchase}' and (not r.complete or r.observations -> 'purchase' is not null);

update reading set elements = elements - '#orders' where elements -> '#orders' is not null;
update import_file set elements = elements - '#orders' where elements -> '#orders' is not null;

update api_key set kinds = pg_temp.split_calendar(kinds) where 'calendar' = any (kinds);
update llm_consent set kinds = pg_temp.split_calendar(kinds) where 'calendar' = any (kinds);

set local lake.fence = default;

drop function pg_temp.convert_choice, pg_temp.has_google, pg_temp.split_calendar;
