"""Pages that show figures and the rows behind them."""
