insert into alert_rule as r (rule, enabled, threshold)
values ($1, coalesce($2::boolean, true), nullif($3::bigint, $4::bigint))
on conflict (rule) do update
set enabled = coalesce($2, r.enabled), threshold = nullif(coalesce($3, r.threshold), $4)
where $5::bigint is null or coalesce(r.threshold, $4) in ($5, $3)
returning 1
