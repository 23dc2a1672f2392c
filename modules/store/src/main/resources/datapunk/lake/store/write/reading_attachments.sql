-- Notes the files that some messages name, given their attributes.
update reading
set left_out_attachments = left_out_attachments || array(
    select attachment_key(f ->> 'folder', f ->> 'name')
    from unnest(?::text[]) m, jsonb_path_query(m::jsonb, '$.attachments[*]') f
    where f ->> 'folder' is not null and f ->> 'name' is not null)
where shard_key = ? and id = ?
