-- The indexes on the lake's tables. ?: the names of those tables.
-- density: an entry has a header of 8 bytes, its keys padded to 8 bytes, and a pointer of 4. reltuples and relpages are
-- from the same moment, so an index that has grown since the last ANALYZE does not look empty.
select *
from (
    select c.oid, c.relname as name, t.relname as table_name,
           case when i.indisprimary then 'PRIMARY_KEY'
                when exists (select from pg_constraint k where k.conindid = c.oid and k.contype = 'u') then 'UNIQUE_CONSTRAINT'
                when i.indisunique then 'UNIQUE'
                else 'PLAIN' end as kind,
           substring(pg_get_indexdef(c.oid) from ' USING (' || m.amname || ' \(.*)$') as definition,
           i.indisvalid and i.indisready as valid,
           exists (select from pg_stat_progress_create_index p where p.relid = t.oid and p.datname = current_database())
               as table_busy,
           pg_relation_size(c.oid) as bytes,
           pg_stat_get_numscans(c.oid) as scans,
           (select seq_scan + idx_scan from pg_stat_all_tables s where s.relid = t.oid) as table_scans,
           coalesce(obj_description(c.oid, 'pg_class'), '') as comment,
           case when c.reltuples >= 0 and c.relpages > 1 then
               c.reltuples * (12 + 8 * ceil(case m.amname when 'hash' then 4 when 'gist' then 16 else keys.width end / 8.0))
               / (c.relpages * current_setting('block_size')::float8) end as density
    from pg_index i
    join pg_class c on c.oid = i.indexrelid
    join pg_class t on t.oid = i.indrelid
    join pg_am m on m.oid = c.relam
    cross join lateral (
        select case when count(w.width) = count(*) then sum(w.width) end as width
        from pg_attribute a
        cross join lateral (
            select case when a.attlen > 0 then a.attlen + case when a.attnum = 2 and a.attalign = 'd' then 4 else 0 end
                        else (select max(s.avg_width) from pg_stats s
                              where s.schemaname = t.relnamespace::regnamespace::text
                                and s.tablename in (t.relname, c.relname) and s.attname = a.attname) end as width) w
        where a.attrelid = c.oid) keys
    where t.oid in (select to_regclass(quote_ident(name)) from unnest(?::text[]) name)
) indexes
-- An index that is being dropped has neither.
where definition is not null and bytes is not null
