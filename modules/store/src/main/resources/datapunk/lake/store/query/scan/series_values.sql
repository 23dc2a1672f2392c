select b.stream, b.day, array_send(b.t), array_send(b.value), array_send(b.interval), array_send(b.device)
from unnest($2::bigint[], $3::int[], $4::int[]) with ordinality k(stream, day, part, place)
join series b on b.shard_key = $1 and b.stream = k.stream and b.day = k.day and b.part = k.part
order by k.place
