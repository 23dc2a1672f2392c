-- The files of an import, without the uploads that are gone or about to go.
select g ->> 'name', g ->> 'path', original_key(g), coalesce((g ->> 'bytes')::bigint, -1),
       original_identity(g), coalesce(g ->> 'from', ''), i.connection is not null
from import i cross join jsonb_array_elements(i.given) g
where i.shard_key = ? and i.id = ?
  and (original_key(g) = '' or i.keep and original_key(g) <> all (i.dropped))
