-- Releases up to 16f13d96 took the attachments of chats that were left out for ordinary photos. Once a re-read has
-- recognised them, they leave the links of those releases.
with files as materialized (
    select c.id
    from import i
    join import_file l on l.shard_key = i.shard_key and l.import_id = i.id
    join chat_file_source c on c.shard_key = l.shard_key and c.content = l.content and c.name <> no_attachment_key()
    where i.shard_key = ? and i.id = ? and i.automatic and 'chat' = any (i.without)
)
update share_link
set photos = array(select id from unnest(photos) with ordinality p(id, n) where id not in (table files) order by n)
where shard_key = ? and photos && array(table files)
  and created < (select applied from migration where name = 'V083_place_records')
