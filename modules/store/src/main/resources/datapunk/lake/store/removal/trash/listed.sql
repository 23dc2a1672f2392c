-- The rows of iCloud Photos that its newest list of hidden photos names, as in trashed.sql. The list has only names, so it
-- hides all pictures with a name, unless a table says which one is meant.
with streams as materialized (
    select shard_key, id::int, kind from stream where shard_key = ? and feed = 'icloud.photos'
), lists as materialized (
    select i.attributes, rank() over (order by g.is_lake_export, g.exported desc nulls last, g.imported desc nulls last) as age
    from streams s, supported_items(array(select u from support u where u.shard_key = s.shard_key and u.stream = s.id), '{list}') i,
         reading_ages(s.shard_key, s.id) g
    where s.kind = 'memory' and i.attributes ->> 'list' = 'hidden' and g.reading = i.reading
), named as materialized (
    select i.t, i.id, i.attributes ->> 'fileName' as name,
           bool_or(i.attributes -> 'trashed' is not null) over (partition by i.attributes ->> 'fileName') as is_decided
    from streams s
    join stored_item i on i.shard_key = s.shard_key and i.stream = s.id
    where s.kind = 'media' and exists (select from lists)
      and i.attributes ->> 'fileName' in (select jsonb_array_elements_text(attributes -> 'fileNames') from lists where age = 1)
      and i.attributes ->> 'deleted' is distinct from 'yes' and i.attributes ->> 'folder' is distinct from 'Recently Deleted'
)
select distinct mail_millis(t), id, name from named where not is_decided
