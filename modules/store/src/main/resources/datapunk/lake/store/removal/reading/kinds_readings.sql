-- Readings of these imports that state any of the kinds. shared: whether another import holds it too.
select r.id,
       exists (select from import_file o
               where o.shard_key = r.shard_key and o.reading_id = r.id and o.import_id <> all (?)
                 and o.status not in ('undone', 'replaced')) as shared
from reading r
where r.shard_key = ?
  and r.id in (select l.reading_id from import_file l where l.shard_key = r.shard_key and l.import_id = any (?))
  and exists (select from unnest(?::text[]) k
              -- A reading that broke off has not counted its records.
              where not r.complete and exists (
                  select from support u join stream s on s.shard_key = u.shard_key and s.id = u.stream
                  where u.shard_key = r.shard_key and u.reading_id = r.id and selected_kind(s.kind, s.feed) = stored_kind(k))
                or selected_counts(r.observations, r.elements) -> stored_kind(k) is not null
                -- Releases up to 0fbe4160 kept the albums when they left out photos.
                and (k <> all (r.without) or k = 'media' and stored_albums(r.shard_key, r.id) > 0
                     -- Releases up to 16f13d96 kept region events and the like when they left out places.
                     or k = 'place' and exists (select from stored_place_items(r.shard_key, array[r.id]))))
order by r.id
for update of r
