-- Deletes alerts that resolved before $1 or are not among the last $2, and the mutes that no alert is left for.
with gone as (
    delete from alert
    where resolved < $1 or id in (select id from alert where resolved is not null order by resolved desc offset $2)
    returning id
)
delete from alert_mute m
where not exists (
    select from alert a where a.rule = m.rule and a.subject = m.subject and a.id not in (select id from gone))
