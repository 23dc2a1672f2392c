-- See RepairApi.Backlog. Given are the account and the version of the masking rules.
with a(shard, masking) as (values (?::int, ?::int)), unfinished as (
    select id, automatic, paused from import, a
    where shard_key = a.shard and status in ('queued', 'running', 'waiting') and replaces is not null
)
select exists (select from correction where shard_key = a.shard and replay)
           or exists (select from import where shard_key = a.shard and (replay or trash_due)
                      and status in ('done', 'failed', 'cancelled')),
       exists (select from reading r where shard_key = a.shard and greatest(r.masking, remasked) < a.masking),
       exists (select from document_text d where shard_key = a.shard and d.masking < a.masking and text is not null),
       exists (select from unfinished where automatic or not paused),
       (select id from unfinished where automatic limit 1)
from a
