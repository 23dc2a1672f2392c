-- A member has one alert for all connections, so that nobody can flood the owner's receivers.
select case when o.own then c.id::text else c.shard_key::text end as subject, o.own,
       case when o.own then c.name else a.name end as name,
       bool_or(o.own and c.problem_code in ('sign-in-refused', 'sign-in-expired', 'secret-needed')) as needs_user
from connection c join account a using (shard_key), lateral (select c.shard_key = $1 as own) o
where c.mode = 'ACTIVE' and c.problem_code is not null and a.name is not null and not a.disabled
group by 1, 2, 3
