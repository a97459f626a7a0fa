"""Prints the number of items in an export and the sum of their attribute "total"."""

import sys

from pyspark.sql import SparkSession

spark = SparkSession.builder.master("local[1]").config("spark.ui.enabled", "false").getOrCreate()
items = spark.read.option("mode", "FAILFAST").json(sys.argv[1])
row = items.selectExpr("count(*)", "sum(cast(Item.total.N as long))").first()
print(f"{row[0]},{row[1]}")
