select search_model from lake where search_model is not null
