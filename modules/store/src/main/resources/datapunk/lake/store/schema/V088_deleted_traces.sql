-- Checksums by which later imports recognise quotations of a deleted message; see Quotations.
alter table removed_item add column quotations int[] not null default '{}';

-- Clears the text of the rejected records of every file that has lost items or a kind of data. A file in which every
-- record was rejected has no kind, so it goes by the other files of its format.
create function clear_excerpts(shard int) returns void language sql as $$
    update quarantine set fragment = ''
    where shard_key = $1 and fragment <> '' and reading_id in (
        select id from reading where shard_key = $1 and (left_out > 0 or 'empty'::int8range = any (deleted_periods))
        union
        select f.reading_id
        from import i
        join import_file f on f.shard_key = $1 and f.import_id = i.id and f.rejected > 0 and f.observations = '{}'
        where i.shard_key = $1 and i.without <> '{}'
          and f.format in (select format from reading where shard_key = $1 and left_out > 0 and without <@ i.without))
$$;

-- Clears the quarantined messages from the device or gateway of a deleted item whose times include that of the item.
create function clear_messages_of_items(shard int) returns void language sql as $$
    with marks as materialized (
        select array[d.id, d.gateway] as devices, r.t, r.readings
        from live_device d
        join stream s on s.shard_key = $1 and s.feed = 'live.' || d.id
        join removed_item r on r.shard_key = $1 and r.stream = s.id and r.deleted
        where d.shard_key = $1
    )
    update rejected_message m
    set message = null, rejects = (select jsonb_agg(r || '{"fragment": ""}') from jsonb_array_elements(rejects) r)
    from marks k
    join journal j on j.shard_key = $1 and j.device = any (k.devices)
    where m.shard_key = $1 and m.journal = j.id and m.message is not null
      and case when isfinite(k.t) then mail_millis(k.t) between m.first and m.last
               else j.id = any (k.readings) end
$$;

select clear_excerpts(shard_key), clear_messages_of_items(shard_key) from account where fence is null;
