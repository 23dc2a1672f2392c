-- About 2 MB of edits after the cursor $2, in the order in which they must be imported.
with edits as (
    select '1' || d.id as key,
           json_build_object('type', 'live-device', 'id', d.id, 'name', d.name, 'own', d.own) as line
    from live_device d
    where d.shard_key = $1 and exists (select from stream where shard_key = $1 and feed = 'live.' || d.id)
    union all
    select '2' || lpad(number::text, 20, '0'),
           json_build_object('type', 'correction', 'id', id, 'made', made, 'correction', value)
    from correction
    where shard_key = $1
    union all
    select concat('3', entry, id, stream, mail_millis(t), md5(options)),
           (left(json_build_object('type', case when deleted then 'deleted-item' else 'hidden-item' end, 'id', id,
                             'kind', kind, 'stream', stream, 'time_ms', nullif(mail_millis(t), '-9223372036854775808'::bigint), 'any_time', any_time,
                             'entry', entry, 'made', removed)::text, -1)
            || coalesce(', "scope" : ' || scope, '') || '}')::json
    from removed_item r
    cross join lateral (
        select jsonb_object_agg(key, value)::text as scope
        from jsonb_each(jsonb_build_object(
                 'conversation', conversation, 'options', nullif(options, '')::jsonb, 'formats', formats, 'content', content,
                 'carried', carried, 'spared', spared, 'context', context, 'attachments', attachments, 'version', version,
                 'family', family, 'checksums', checksums, 'copies', copies, 'attached', attached, 'names', names,
                 'trash', (select min(substr(holder, 7)) from removal_hold h where h.entry = r.entry and h.shard_key = $1
                           having bool_and(holder like 'trash:%'))))
        where value not in ('null', 'false', '[]')) s
    where shard_key = $1
    union all
    select concat('3~', id, mail_millis(t)), line from untrashed_lines($1)
    union all
    select concat_ws(' ', '4', o.stream, o.start, o.length, o.device),
           json_build_object('type', 'corrected-total', 'kind', s.kind, 'source', s.feed, 'time_ms', o.start,
                             'length_ms', o.length, 'device', o.device::text, 'value', o.value)
    from lowered_total o
    join stream s on s.shard_key = $1 and s.id = o.stream
    where o.shard_key = $1
), sized as (
    select key, line::text,
           sum(octet_length(line::text)) over (order by key rows between unbounded preceding and 1 preceding) as bytes_before
    from edits
    where key > $2::text
)
select key, line from sized where coalesce(bytes_before, 0) < 2000000 order by key
