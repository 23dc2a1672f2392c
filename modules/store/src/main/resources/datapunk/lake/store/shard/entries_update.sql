with added as (
         insert into shard_account (account, name, shard)
         select account, name, $1 from unnest($2::int[], $3::text[]) found(account, name)
         on conflict do nothing),
     confirmed as (update shard_account set pending = false where shard = $1 and account = any($4::int[]))
delete from shard_account where shard = $1 and account = any($5::int[])
