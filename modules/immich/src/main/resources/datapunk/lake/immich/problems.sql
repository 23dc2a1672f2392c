-- A row for each connected server, failed ones first.
select coalesce(problem, '') from immich_server order by problem nulls last
