insert into alert_mute (rule, subject, dismissed, until) values ($1, $2, $3, $4)
on conflict (rule, subject) do update set dismissed = excluded.dismissed, until = excluded.until
