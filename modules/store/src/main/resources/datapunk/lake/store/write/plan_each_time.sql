-- A plan that was cached while the tables were small would scan one of them for every row of the other.
set local plan_cache_mode = force_custom_plan
