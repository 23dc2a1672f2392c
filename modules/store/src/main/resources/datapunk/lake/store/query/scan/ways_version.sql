-- Identifies the result of ways.sql without reading the traces. Each write gives a row another xmin. Those numbers
-- can repeat on another server, or after a restore.
select concat_ws(' ', pg_postmaster_start_time(), 'way'::regclass::oid,
    md5(string_agg(int4send(cell) || xidsend(xmin) || tidsend(ctid), '' order by cell, month)))
from way
where shard_key = $1 and traffic = $2::int and detail = $3::int and cell = any ($4::int[])
