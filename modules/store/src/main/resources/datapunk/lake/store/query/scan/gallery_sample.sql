-- At most $18 photos at even steps, and the number of all. Those without a file are left out, unless none has one.
, numbered as (
    select p.stored, p.id, count(*) over () as total, count(p.file_id) over () as files, p.file_id is not null as has_file,
           row_number() over (partition by p.file_id is null order by p.stored, p.id) as number
    from shown p
), chosen as (
    select n.*
    from numbered n
    cross join lateral (select coalesce(nullif(n.files, 0), n.total) as size) s
    where (n.has_file or n.files = 0) and (n.number * $18::int + s.size / 2) / s.size > ((n.number - 1) * $18 + s.size / 2) / s.size
)
select %1$s, c.total
from chosen c
cross join lateral (select * from shown p where p.stored = c.stored and p.id = c.id offset 0) p
order by p.local_day, p.t, p.id
