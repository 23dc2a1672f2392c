with messages as (
    delete from mail_message where shard_key = ?
), keys as (
    delete from mail_key where shard_key = ?
), reused as (
    delete from mail_reused where shard_key = ?
), tags as (
    delete from mail_tag where shard_key = ?
)
delete from mail_state where shard_key = ?
