-- Gives a value and a unit to the means that Health Connect Webhook has sent, because live data cannot be read again.
create temporary table mean as
select s.shard_key, s.id::int as stream, m.*
from stream s, (values ('Heart rate variability', 'avg', 'ms'), ('Skin temperature', 'avg_delta_celsius', '°C')) m(title, field, unit)
where s.kind = 'measure' and s.feed like 'live.%' and s.shard_key in (select shard_key from account where fence is null);

update item i set attributes = i.attributes || jsonb_build_object('value', i.attributes -> m.field, 'unit', m.unit)
from mean m
where (i.shard_key, i.stream, i.title) = (m.shard_key, m.stream, m.title)
  and i.attributes ? m.field and not i.attributes ?| array['value', 'unit'];

update hidden_item i set attributes = i.attributes || jsonb_build_object('value', i.attributes -> m.field, 'unit', m.unit)
from mean m
where (i.shard_key, i.stream, i.title) = (m.shard_key, m.stream, m.title)
  and i.attributes ? m.field and not i.attributes ?| array['value', 'unit'];

drop table mean;
