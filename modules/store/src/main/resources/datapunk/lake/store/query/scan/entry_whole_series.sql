-- The appointments $2, and the changed occurrences of those that repeat.
with events as materialized (
    select i.id, i.attributes ->> 'UID' as uid, i.attributes ? 'RECURRENCE-ID' as is_changed,
           i.attributes ?| '{RRULE,RDATE}' as repeats, i.id in (select unnest($2::uuid[])) as is_asked
    from stream s
    join current_item i on i.shard_key = $1 and i.stream = s.id and i.t = '-infinity'
    where s.shard_key = $1 and s.kind = 'event'
)
select distinct id from events
where is_asked or is_changed and uid in (select uid from events where is_asked and repeats)
