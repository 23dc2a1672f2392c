select from lake where second_factor_required
