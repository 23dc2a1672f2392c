-- Every host notices a lost quorum. Only the first of alerts that overlap in time is kept.
insert into alert as a
select * from jsonb_populate_record(null::alert, $1::jsonb) n
where not exists (
    select from alert other
    where other.id <> n.id and other.rule = n.rule and other.subject = n.subject
      and (other.resolved is null and n.resolved is null
           or n.subject = '' and other.started < n.resolved and other.resolved > n.started))
on conflict (id) do update
set parameters = excluded.parameters, resolved = excluded.resolved, notified = excluded.notified,
    version = excluded.version
where a.version < excluded.version
returning id
