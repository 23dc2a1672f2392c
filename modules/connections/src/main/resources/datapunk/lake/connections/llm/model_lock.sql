-- There may be no row to lock yet.
select pg_advisory_xact_lock(hashtextextended('llm_model', ?))
