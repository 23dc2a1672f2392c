select status in ('queued', 'running', 'waiting'), term, accept_fewer, without, replaces, options <> '{}'
from import where shard_key = ? and id = ? for share
