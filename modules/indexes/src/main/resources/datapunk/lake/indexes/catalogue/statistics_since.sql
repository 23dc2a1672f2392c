-- The latest of: a reset of this database's statistics, a crash or the creation of the server, and the lake's first start.
select greatest((select stats_reset from pg_stat_database where datname = current_database()),
                (select stats_reset from pg_stat_archiver),
                (select min(applied) from migration))
