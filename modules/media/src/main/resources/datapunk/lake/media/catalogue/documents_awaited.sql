-- An attachment whose text must be extracted before its upload goes, because the user chose not to keep that.
select from document_text d
where d.state = 'PENDING' and d.shard_key = $1 and d.number > 0 and exists (select from import where shard_key = $1 and not keep)
  and exists (select from item_shown($1, d.stream, d.t, d.item))
  and exists (select from media_file f join media_source s on s.shard_key = $1 and s.id = f.source
              where f.shard_key = $1 and f.item = d.item and f.packing <> 'packed'
                and s.key = any (array(select key from media_unsaved() u where u.shard_key = $1 and u.previews)) offset 0)
limit 1
