-- Nothing of an undone import stays but its times. The paths of uploaded originals stay until these are deleted.
with undone as (
    update import i
    set status = 'undone', message = null, dropped = '{}', in_place = '{}',
        gained = null, gained_first = null, gained_last = null,
        given = jsonb_path_query_array(i.given, '$[*] ? (@.kept == true)')
    where shard_key = ? and id = any (?)
    returning i.shard_key, i.id
), restated as (
    -- Files that an undone import had read again, and that others still hold: their lines now speak of that reading.
    update import_file l
    set read_again = null, checkpoint = r.records, rejected = r.rejected + r.left_out, left_out = r.left_out,
        superseded = 0, duplicate = least(l.duplicate, r.records - r.rejected - r.left_out),
        stored = greatest(r.records - r.rejected - r.left_out - l.duplicate, 0),
        partial = r.partial, message = r.message, bytes = r.bytes, elements = r.elements, observations = r.observations
    from undone u, reading r
    where l.shard_key = u.shard_key and l.read_again = u.id and l.import_id <> u.id
      and r.shard_key = l.shard_key and r.id = l.reading_id
)
delete from import_file f using undone u where f.shard_key = u.shard_key and f.import_id = u.id
