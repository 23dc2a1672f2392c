-- The newest version of each note, unless it deletes the note; in the order in which they were written.
select id, made, value::text
from (
    select distinct on (value - 'text') id, made, number, value
    from correction
    where shard_key = $1 and value ->> 'kind' = 'set-note'
    order by value - 'text', number desc
) newest
where value ->> 'text' <> ''
order by number
