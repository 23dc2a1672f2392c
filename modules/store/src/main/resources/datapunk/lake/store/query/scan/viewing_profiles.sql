-- Each profile with its number of plays without previews, and whether it is shown. Then the user's choice, if any.
select p.name, p.plays, not is_background('netflix', jsonb_build_object('profile', p.name), choice), (choice -> 'previews')::boolean
from play_choice($1) choice
left join (
    select i.attributes ->> 'profile' as name, count(distinct (i.t, i.id)) filter (where i.attributes -> 'supplemental' is null) as plays
    from stream s
    join item i on i.shard_key = $1 and i.stream = s.id
    where s.shard_key = $1 and s.feed = 'netflix' and i.attributes ->> 'profile' is not null
    group by 1) p on true
order by p.plays desc, p.name
