-- A job may take hours, whatever limits the role has.
select set_config(name, '0', false)
from pg_settings
where name in ('statement_timeout', 'lock_timeout', 'idle_session_timeout', 'transaction_timeout')
