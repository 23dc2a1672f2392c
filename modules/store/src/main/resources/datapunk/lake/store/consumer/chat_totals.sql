-- Counts the conversations of each service. An account without any has no row.
with counted as (
    select a.shard_key,
           (select jsonb_object_agg(service, n)
            from (select service, count(*) as n from conversation where shard_key::bigint = a.shard_key group by 1) s) as services
    from (select ?::int as shard_key) a
), emptied as (
    delete from conversation_total where shard_key = (select shard_key from counted where services is null)
)
insert into conversation_total (shard_key, services)
select * from counted where services is not null
on conflict (shard_key) do update set services = excluded.services
