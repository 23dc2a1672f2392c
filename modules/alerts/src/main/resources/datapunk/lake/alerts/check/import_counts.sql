select i.id,
       coalesce(sum(f.rejected - f.deleted - f.left_out), 0)::bigint as rejected,
       coalesce(sum(f.stored + f.duplicate + f.superseded + f.rejected - f.deleted - f.left_out), 0)::bigint as total
from unnest($2::uuid[]) i (id)
left join import_file f on f.shard_key = $1 and f.import_id = i.id
group by i.id
