-- The corrections that link or unlink any of some aliases.
select id from correction
where shard_key = ? and value ->> 'kind' in ('link-person', 'unlink-person')
  and array[value ->> 'person', value ->> 'other'] && ?::text[]
