-- Commands connect only as lake-writer.
select count(*) from pg_stat_activity
where datname = current_database() and application_name ~ '^lake(?!-writer)'
