-- One statement, so that a locality cannot pass from pending to cell_month unseen.
select id, null::bytea from (select unnest(locality) from cell_month union select locality from event) used(id) where id is not null
union all
select 0, data from pending
