with streams as (
    delete from stream where shard_key = ?
), devices as (
    delete from device where shard_key = ?
), derived as (
    delete from rollup where shard_key = ?
), device_days as (
    delete from device_day where shard_key = ?
), statements as (
    delete from stated where shard_key = ?
), timelines as (
    delete from timeline where shard_key = ?
), days as (
    delete from day_change where shard_key = ?
), photo_days as (
    delete from photo_change where shard_key = ?
), epochs as (
    update generation set epoch = epoch + 1 where shard_key = ?
), marks as (
    delete from consumer where shard_key = ?
), changes as (
    update change set everything = true, days = '{}', cells = '{}' where shard_key = ? and not everything
)
-- The names of towns are shared by all accounts.
delete from locality
where not exists (select from pending) and id not in (select unnest(locality) from cell_month)
