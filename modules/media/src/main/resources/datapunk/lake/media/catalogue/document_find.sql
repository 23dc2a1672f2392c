-- The keys that an ID ($2, $3, $4) may stand for, the nearest in time first.
select jsonb_agg(to_jsonb(k) order by abs(mail_millis(k.t)::numeric - mail_millis($3::text::timestamptz)))
from (select item, t, number, stream from document_text d
      where item = $2 and number = $4 and shard_key = $1
        and t between $3::text::timestamptz - interval '1 day' and $3::text::timestamptz + interval '1 day'
        and (t = $3::text::timestamptz or exists (select from item_shown($1, d.stream, d.t, d.item) i where i.attributes ? 'utcAssumed'))
      union
      select $2, '-infinity', 0, id::int from stream where shard_key = $1 and kind = 'document' and $3 = '-infinity' and $4 = 0) k
