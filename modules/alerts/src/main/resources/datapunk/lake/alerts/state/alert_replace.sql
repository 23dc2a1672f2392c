update alert a
set parameters = n.parameters, resolved = n.resolved, notified = n.notified, version = n.version
from jsonb_populate_record(null::alert, $1::jsonb) n
where a.id = n.id and a.version = n.version - 1
returning a.id
