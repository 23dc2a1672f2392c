-- All accounts share the localities, and an id means the same one in every lake.
insert into locality select * from copied_locality order by id on conflict (id) do nothing
