-- The readings of a content, locked in the order of their ids. running: whether an import that has not ended writes to it.
select r.id, r.format, r.reader_version, r.rules_version, r.complete, r.partial, r.records, r.rejected,
       coalesce(r.due < now(), false) or r.lacks_attachments,
       case when r.cut is null then r.observations else (
           select coalesce(jsonb_object_agg(key, value::bigint - coalesce((r.cut ->> key)::bigint, 0)), '{}')
           from jsonb_each_text(r.observations)) end,
       r.declined_reader, r.declined_rules,
       exists (select from import_file l where l.shard_key = r.shard_key and l.reading_id = r.id and l.status = 'running'),
       r.without, r.left_out, r.options, r.masking, r.oldest_correct, r.masked,
       array(select jsonb_object_keys(selected_counts(r.observations, r.elements))), r.cut is not null, r.is_final
from reading r
where r.shard_key = ? and r.content = ?
order by r.id
for no key update of r
