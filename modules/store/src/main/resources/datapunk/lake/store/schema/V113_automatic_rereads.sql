-- automatic: a re-read that the lake has started by itself. attempt: the versions of the readers and rules with which it
-- has last tried this import. attempt_skipped: how many files were missing then.
-- replay: the kinds in "without" were removed or left out by older rules.
alter table import
    add column automatic boolean not null default false,
    add column attempt text,
    add column attempt_skipped int not null default 0,
    add column replay boolean not null default false;

-- replay: this period was deleted by older rules.
alter table correction add column replay boolean not null default false;

-- remasked: the version of the rules with which the stored items were masked again, without the file.
alter table reading add column remasked int not null default 0;

create index reading_documents on reading (shard_key, reader_version) where format = 'document';

-- An import, the earlier ones that it has replaced, and all re-reads of these.
create function import_family(shard int, member uuid) returns setof uuid language sql stable as $$
    with recursive earlier as (
        select id, replaces from import where shard_key = $1 and id = $2
        union
        select i.id, i.replaces from earlier e join import i on i.shard_key = $1 and i.id = e.replaces
        where i.status = 'replaced'
    ), family as (
        select id from earlier
        union
        select i.id from family f join import i on i.shard_key = $1 and i.replaces = f.id
    )
    table family
$$;

-- See PlaceId.
create function pg_temp.place_id(lon int, lat int) returns text language plpgsql immutable as $$
declare
    size constant bigint := 1 << 22;
    sine constant float8 := sind(greatest(-85.05, least(85.05, lat / 1e7)));
    x constant bigint := least(size - 1, floor((lon / 1e7 + 180) / 360 * size));
    y constant bigint := floor((0.5 - ln((1 + sine) / (1 - sine)) / (4 * pi())) * size);
    cell bigint := (select sum((x >> b & 1) << 2 * b | ((y >> b & 1) << 2 * b + 1)) from generate_series(0, 21) b);
    id text := '';
begin
    loop
        id := substr('0123456789abcdefghijklmnopqrstuvwxyz', (cell % 36)::int + 1, 1) || id;
        cell := cell / 36;
        exit when cell = 0;
    end loop;
    return id;
end
$$;

set local lake.fence = off;

update correction set replay = true where value ->> 'kind' = 'delete';
update import set replay = true where without <> '{}' and status not in ('undone', 'replaced');

-- 0fbe4160 left out the privacy zones and geofences of an export; see reread_lacks_areas.sql.
update reading set reader_version = 0 where format = 'lake-export' and masking = 3;

-- Up to 0fbe4160, nobody was asked about the pictures of chats in a link, or about the places where they often sleep.
with nights as (
    select shard_key, lon, lat, night - lag(night) over (partition by shard_key, lon, lat order by night) as gap
    from stay
    cross join lateral (select lon / 3.6e9::float8 - 0.125 as days) shift
    cross join generate_series(ceil(date_part('epoch', t_start) / 86400 + shift.days)::int,
                               floor(date_part('epoch', t_end) / 86400 + shift.days)::int) night
    where shard_key in (select shard_key from share_link) and t_end - t_start >= interval '3 hours'
), beds as (
    select shard_key, pg_temp.place_id(lon, lat) as id
    from nights
    group by shard_key, lon, lat
    having count(*) >= 30 or count(*) >= 5 and count(*) filter (where gap is null or gap > 2) >= 3
)
update share_link s
set hidden_places = array(select unnest(s.hidden_places) union select id from beds b where b.shard_key = s.shard_key),
    photos = array(
        select chosen from unnest(s.photos) with ordinality c(chosen, n)
        where not exists (
            select from chat_file f
            where f.shard_key = s.shard_key and f.id = any (chosen || array(
                select part.id
                from photo_part p join photo_part part using (shard_key, photo_id)
                where p.shard_key = s.shard_key and p.id = chosen)))
        order by n)
where first_day is not null and created < (select applied from migration where name = 'V062_hidden_places');

set local lake.fence = default;

drop function pg_temp.place_id;
