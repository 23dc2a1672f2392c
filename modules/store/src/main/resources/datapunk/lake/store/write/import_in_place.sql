-- Notes which files of a new import are to be copied. A re-read does not copy what was declined before,
-- and an automatic one leaves the files of earlier releases to lake.originals.keep.
-- The lake can make the sample again, and the file of an Immich sync is only temporary.
update import i
set in_place = inputs_in_place(i.shard_key, i.given, case when i.keep then 'copying' else 'declined' end) || coalesce((
    select jsonb_object_agg(e.key, e.value)
    from import earlier, jsonb_each_text(earlier.in_place) e
    where earlier.shard_key = i.shard_key and earlier.id = i.replaces and
      (e.value = 'declined' or e.value = 'earlier' and i.automatic)), '{}')
where i.shard_key = ? and i.id = ? and not i.sample and (i.keep or i.given -> 0 ->> 'name' <> 'Immich')
