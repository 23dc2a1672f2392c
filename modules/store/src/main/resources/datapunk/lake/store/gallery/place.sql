-- Updates the time and position of some photos ($2, a JSON array of rows).
with placed as materialized (
    select n.*, (select p.ctid from photo p where p.shard_key = $1 and p.stored = n.stored and p.id = n.id) as address
    from json_populate_recordset(null::photo, $2::json) n
)
update photo p
set t = n.t, floating = n.floating, day = n.day, zone = n.zone, lon = n.lon, lat = n.lat, cell = n.cell,
    inferred = n.inferred, place = n.place
from placed n
where p.ctid = n.address
