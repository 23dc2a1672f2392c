with emptied as (
    select ?::int
), streams as (
    delete from stream where shard_key = (table emptied)
), devices as (
    delete from device where shard_key = (table emptied)
), derived as (
    delete from rollup where shard_key = (table emptied)
), conversations as (
    delete from conversation where shard_key = (table emptied)
), conversation_months as (
    delete from conversation_month where shard_key = (table emptied)
), conversation_participants as (
    delete from conversation_participant where shard_key = (table emptied)
), conversation_totals as (
    delete from conversation_total where shard_key = (table emptied)
), device_days as (
    delete from device_day where shard_key = (table emptied)
), statements as (
    delete from stated where shard_key = (table emptied)
), timelines as (
    delete from timeline where shard_key = (table emptied)
), days as (
    delete from day_change where shard_key = (table emptied)
), photo_days as (
    delete from photo_change where shard_key = (table emptied)
), epochs as (
    update generation set epoch = epoch + 1 where shard_key = (table emptied)
), marks as (
    delete from consumer where shard_key = (table emptied)
), changes as (
    update change set everything = true, days = '{}', cells = '{}' where shard_key = (table emptied) and not everything
)
-- The names of towns are shared by all accounts.
delete from locality
where not exists (select from pending) and id not in (select unnest(locality) from cell_month)
