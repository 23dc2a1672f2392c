update photo_part p set versions = u.versions
from unnest($2::uuid[], $3::uuid[]) u(id, versions)
where p.shard_key = $1 and p.stored = 9223372036854775807 and p.id = u.id
