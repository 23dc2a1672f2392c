-- The outlines of the stays and moves that start within 30 days, for queries about years. All such spans have a row, apart
-- from empty ones and the latest, which a phone still changes. TimelinePacks describes the bytes.
create table timeline_pack (
    shard_key integer     not null,
    t_start   timestamptz not null,
    -- When the last of its stays or moves ends.
    t_end     timestamptz not null,
    stays     bytea       not null,
    moves     bytea       not null,
    primary key (shard_key, t_start)
);
alter table timeline_pack alter stays set storage external, alter moves set storage external;

create function find_pack_start(t timestamptz) returns timestamptz language sql immutable as $$
    select date_bin('720 hours', $1, timestamptz '0001-01-01 00:00Z')
$$;

-- Follows a change of the stays and moves that start from first_start to last_start.
create function pack_timeline(shard int, first_start timestamptz, last_start timestamptz) returns void language plpgsql as $$
declare
    latest timestamptz := coalesce(find_pack_start(greatest((select max(t_start) from stay where shard_key = shard),
                                                            (select max(t_start) from move where shard_key = shard))), '-infinity');
    begins timestamptz;
    ends timestamptz;
begin
    delete from timeline_pack
    where shard_key = shard and t_start >= least(find_pack_start(first_start), latest) and (t_start <= last_start or t_start >= latest);
    for begins, ends in
        select coalesce(max(t_start) + '720 hours', '-infinity'), latest from timeline_pack where shard_key = shard
        union all
        select find_pack_start(first_start), least(find_pack_start(last_start) + '720 hours', latest, coalesce(max(t_start), '-infinity'))
        from timeline_pack where shard_key = shard
    loop
        continue when begins >= ends;
        insert into timeline_pack
        select shard, find_pack_start(t_start), max(t_end),
               coalesce(string_agg(times || stay, '' order by t_start), ''), coalesce(string_agg(times || move, '' order by t_start), '')
        from (select t_start, t_end, int4send(lon) || int4send(lat) as stay, null::bytea as move
              from stay where shard_key = shard and t_start >= begins and t_start < ends
              union all
              select t_start, t_end, null, int2send(octet_length(mode)::int2) || textsend(mode) || int4send(metres) || coalesce(
                  boolsend(true) || int4send(path[1]) || int4send(path[2])
                      || int4send(path[cardinality(path) - 1]) || int4send(path[cardinality(path)]), boolsend(false))
              from move where shard_key = shard and t_start >= begins and t_start < ends) one
        cross join lateral (select timestamptz_send(t_start) || timestamptz_send(t_end) as times) packed
        group by 2;
    end loop;
end
$$;

select pack_timeline(shard_key, now(), now()) from timeline;
select fence_tables();
