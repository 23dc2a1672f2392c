-- A lake is running if it has connections. Commands connect only as lake-writer.
select from pg_stat_activity where datname = current_database() and application_name ~ '^lake(?!-writer)' limit 1
