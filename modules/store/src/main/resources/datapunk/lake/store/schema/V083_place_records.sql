-- Region events, check-ins, travel diaries and the other files of location sources belong to places, whatever their kind.
-- PlaceRecords has the same rules for items that are not stored yet.
create function is_place_stream(kind text, feed text) returns boolean language sql immutable as $$
    select $1 = 'app_use' and ($2 like 'live.%' or $2 in ('owntracks', 'swarm'))
        or $1 = 'note' and $2 in ('polarsteps', 'swarm')
        or $1 = 'device_state' and $2 in ('google.timeline.android', 'overland')
$$;

-- Whether the items of a stream are judged one by one.
create function is_mixed_stream(kind text, feed text) returns boolean language sql immutable as $$
    select $1 = 'document' or $1 = 'device_state' and ($2 like 'live.%' or $2 = 'homeassistant')
$$;

create function is_about_places(kind text, feed text, attributes jsonb, body text) returns boolean
language sql immutable as $$
    select case
        when not is_mixed_stream($1, $2) then is_place_stream($1, $2)
        when $1 = 'device_state' then $3::text ~* '(?x)
            "entity_id":\s?"((device_tracker|person|zone)[.]|\w+[.]\w*(geocoded_location|ssid|wifi_connection))
            | "(zone|location_name|inregions)":'
        when $3 ? 'locationSource' or $3 ->> 'path' ~* '(?x)
            (^|/) (
              Takeout/(((Google|My)\s)?Maps|Timeline|Zeitachse|Vos\strajets|Cronolog|Spostamenti|Tijdlijn|Location\sHistory
                       |Standortverlauf|Historique\sdes\spositions|Historial\sde\subicaciones|Locatiegeschiedenis)[^/]*/
            | ((Semantic\s)?Location\sHistory|Standortverlauf|Historique\sdes\spositions|Historial\sde\subicaciones
               |Locatiegeschiedenis|Maps\s[(]|user_data_export_\d{8}|dawarich|polarsteps|owntracks|foursquare)[^/]*/.*[.]jsonl?$
            | (taggings|unconfirmed_visits|venueRatings|location.history|location/\w+_location\w*)[.](jsonl?|html)$
            | [^/]+[.](otr[cw]|gpx)$ | \d{4}-\d\d[.]rec$ )' then true
        when $3 ->> 'type' = 'application/json' then substr($4, 1, 4000) ~ '"(privacy_radius_meters|living_location|taggable_latitude)"'
    end is true
$$;

-- Whether a file looks as if it had positions. It may be the user's own work, so it stays a document and never goes with
-- places or a period. To read it, a key needs both kinds.
create function may_reveal_places(attributes jsonb, body text) returns boolean language sql immutable as $$
    select case
        when $1 ->> 'path' ~* '(?x) [.](rec|kml|geojson)$ | (^|/)(overland|swarm|location|trip/[^/]+_\d+)/.*[.]jsonl?$
            | (^|/)(dawarich|polarsteps|owntracks|foursquare|Location\sHistory)[^/]*/.*[.]csv$' then true
        when $1 ->> 'type' in ('application/json', 'application/xml', 'text/csv') then substr($2, 1, 4000) ~* '(?x)
            (["_]lat|latitude|latLng)(_?E7)?"\s*:\s*"?-?[0.]*[1-9] | \slat="-?\d | ^[^\n{<]{0,200}latitude
            | "(coordinates|waypoints|venue)"\s*:\s*[{\[] | "(lonlat|placeId)" | (foursquare|swarmapp)[.]com'
    end is true
$$;

create or replace function selected_kind(kind text, feed text) returns text language sql immutable as $$
    select case when kind = 'memory' and feed = 'google.photos' then 'media'
                when is_place_stream(kind, feed) then 'place' else kind end
$$;

-- Moves up to n of the counts of one kind to another.
create function move_count(counts jsonb, source text, target text, n bigint) returns jsonb language plpgsql immutable as $$
declare
    total bigint := counts ->> source;
begin
    return case when total is null or n is null then counts
        else jsonb_strip_nulls(counts || jsonb_build_object(
            source, nullif(greatest(total - n, 0), 0),
            target, coalesce((counts ->> target)::bigint, 0) + least(total, n))) end;
end
$$;

-- The elements of a parse result say how many of its items of each kind are about places.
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

-- The number of such items that some parse results have stored.
create function stored_place_items(shard int, readings uuid[]) returns table (reading uuid, kind text, n bigint)
language sql stable as $$
    with streams as materialized (
        select * from stream where shard_key = $1 and (is_place_stream(kind, feed) or is_mixed_stream(kind, feed))
    )
    select i.reading, s.kind, count(*)
    from supported_items(array(select u from support u
                               where shard_key = $1 and reading_id = any ($2) and stream in (select id from streams))) i
    join streams s on s.id = i.stream
    where exists (select from stored_item o
                  where o.shard_key = $1 and o.stream = i.stream and o.t = i.t and o.id = i.id
                    and is_about_places(s.kind, s.feed, i.attributes, o.body) offset 0)
    group by 1, 2
$$;

with found as (
    select a.shard_key, p.reading, jsonb_object_agg('#places:' || p.kind, p.n) as elements
    from (select shard_key, array_agg(id) as ids from reading
          where observations ?| '{app_use,note,device_state,document}' group by shard_key) a,
         stored_place_items(a.shard_key, a.ids) p
    group by 1, 2
), counted as (
    update reading r set elements = r.elements || f.elements
    from found f where r.shard_key = f.shard_key and r.id = f.reading
    returning r.shard_key, r.id, f.elements
)
update import_file l set elements = l.elements || c.elements
from counted c where l.shard_key = c.shard_key and l.reading_id = c.id;
