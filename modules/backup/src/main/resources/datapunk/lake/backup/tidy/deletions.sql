-- A text that changes with every deletion, and is empty if there has been none.
select concat_ws(' ',
    (select count(*) || ' ' || max(removed) from removed_item where deleted),
    (select nullif(count(*), 0) || ' periods' from correction where value ->> 'kind' = 'delete'),
    (select nullif(count(*), 0) || ' imports' from import where status = 'undone'),
    (select nullif(sum(left_out), 0) || ' records' from reading),
    (select nullif(count(*), 0) || ' accounts' from account where deleted is not null))
