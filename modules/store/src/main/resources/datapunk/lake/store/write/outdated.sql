-- Contents that the current readers may understand better, one row for each import and content. Given are the formats
-- and versions of the readers, the version of all readers together, that of the rules and that of the masking, and the
-- kinds that hold text. The last two values are the range of the imports' IDs.
select l.import_id, l.path, r.id, r.head,
       case when c.by_reader then 'READER' when c.is_due then 'USER'
            when q.masking > greatest(r.masking, 0) then 'STRICTER_MASKING' else 'USER' end
from reading r
join import_file l on l.shard_key = r.shard_key and l.reading_id = r.id and l.status in ('done', 'failed', 'cancelled')
left join unnest(?::text[], ?::int[]) as v(format, reader) on v.format = r.format
cross join (select ?::int as readers, ?::int as rules, ?::int as masking, ?::text[] as text_kinds) q
cross join lateral (
    select r.head is not null and r.reader_version < q.readers
           or (r.reader_version < v.reader or r.rejected > 0 and r.rules_version < q.rules) and is_untried,
           r.due < now() and is_untried
    from (select (r.declined_reader, r.declined_rules) is distinct from (v.reader, q.rules)) d(is_untried)
) c(by_reader, is_due)
where r.shard_key = ? and l.import_id between ? and ? and (r.complete or r.head is not null) and not r.is_final
  and (c.by_reader or c.is_due
       or r.records > 0 and r.masking <> q.masking and r.declined is null
          and case when r.masking <= 0 then true
                   when r.masked is null then jsonb_exists_any(r.observations, q.text_kinds)
                   else r.masked > 0 or q.masking > r.masking end)
-- Of files that an older reader took for one, the first to be read keeps the ID.
order by (select started from import i where i.shard_key = l.shard_key and i.id = l.import_id), l.import_id, l.ordinal
