-- The statements on the lake's tables that took most time, grouped by command and tables. ?: the names of those tables.
-- Their text stays in the database: it can hold literals, and only known words are taken from it.
select command, tables, sum(calls), sum(total_exec_time), sum(shared_blks_hit + shared_blks_read),
       (array_agg(queryid::text order by total_exec_time desc))[1]
from (select s.*,
             coalesce(substring(code from '\m(insert|update|delete)\s+(?:into|from|\w+\s+(?:\w+\s+)?set)\M'),
                      substring(code from '^\s*(copy)\M'), 'select') as command,
             array(select distinct m[1]
                   from regexp_matches(code, '\m(?:from|join|into|update|copy|using)\s+(\w+)', 'g') m
                   where m[1] = any (?::text[])
                   order by 1) as tables
      from %s(true) s,
           lower(regexp_replace(s.query, $$'[^']*'|--[^\n]*$$, ' ', 'g')) code
      where s.dbid = (select oid from pg_database where datname = current_database())
        and s.userid = (select oid from pg_roles where rolname = current_user)
        and code !~ '^\s*(explain|create|reindex|vacuum|analyze|alter|drop)\M|\m(is_misplaced|lookup_rows)\M') statements
where tables <> '{}'
group by command, tables
order by 4 desc
limit 10
