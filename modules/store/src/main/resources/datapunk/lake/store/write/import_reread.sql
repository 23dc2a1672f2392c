-- The files of an import that has ended, for reading them again.
select i.sample, i.given, i.keep, i.status,
       exists (select from import o
               where o.shard_key = i.shard_key and o.replaces = i.id and o.status in ('queued', 'running', 'waiting')),
       i.without, i.options, i.options_path
from import i where i.shard_key = ? and i.id = ?
