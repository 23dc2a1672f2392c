update lake set second_factor_required = ?
