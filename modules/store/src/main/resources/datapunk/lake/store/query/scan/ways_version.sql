-- Identifies each cell's rows of ways.sql without reading the traces. Each write gives a row another xmin. Those
-- numbers can repeat on another server, or after a restore.
select cell, concat_ws(' ', pg_postmaster_start_time(), 'way'::regclass::oid,
    md5(string_agg(xidsend(xmin) || tidsend(ctid), '' order by month)))
from way
where shard_key = $1 and traffic = $2::int and detail = $3::int and cell = any ($4::int[])
group by cell
order by cell
