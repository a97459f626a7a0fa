# Every supported DynamoDB resource type with its optional blocks, in the regions of
# 'evenkeel start --regions us-east-1,eu-west-1'.
terraform {
  required_providers {
    aws = { source = "registry.terraform.io/hashicorp/aws" }
  }
}

resource "aws_dynamodb_table" "orders" {
  name             = "orders"
  billing_mode     = "PAY_PER_REQUEST"
  hash_key         = "p"
  range_key        = "s"
  table_class      = "STANDARD_INFREQUENT_ACCESS"
  stream_enabled   = true
  stream_view_type = "NEW_AND_OLD_IMAGES"
  tags             = { team = "shop" }

  dynamic "attribute" {
    for_each = ["p", "s", "g", "l"]
    content {
      name = attribute.value
      type = "S"
    }
  }

  global_secondary_index {
    name               = "by-g"
    projection_type    = "INCLUDE"
    non_key_attributes = ["total", "colour"]

    key_schema {
      attribute_name = "g"
      key_type       = "HASH"
    }

    on_demand_throughput {
      max_read_request_units  = 20000
      max_write_request_units = 10000
    }

    warm_throughput {
      read_units_per_second  = 12100
      write_units_per_second = 4100
    }
  }

  local_secondary_index {
    name            = "by-l"
    range_key       = "l"
    projection_type = "KEYS_ONLY"
  }

  on_demand_throughput {
    max_read_request_units  = 20000
    max_write_request_units = 10000
  }

  warm_throughput {
    read_units_per_second  = 12100
    write_units_per_second = 4100
  }

  point_in_time_recovery {
    enabled                 = true
    recovery_period_in_days = 7
  }

  server_side_encryption {
    enabled = true
  }

  ttl {
    enabled        = true
    attribute_name = "expires"
  }

  replica {
    region_name            = "eu-west-1"
    consistency_mode       = "EVENTUAL"
    point_in_time_recovery = true
    propagate_tags         = true
  }
}

resource "aws_dynamodb_contributor_insights" "orders" {
  table_name = aws_dynamodb_table.orders.name
  index_name = "by-g"
  mode       = "THROTTLED_KEYS"
}

resource "aws_dynamodb_resource_policy" "stream" {
  resource_arn = aws_dynamodb_table.orders.stream_arn
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Principal = { Service = "lambda.amazonaws.com" }
      Action    = "dynamodb:GetRecords"
      Resource  = aws_dynamodb_table.orders.stream_arn
      Condition = { StringEquals = { "aws:SourceAccount" = "000000000000" } }
    }]
  })
}

# Separate resources manage this table's replica and tags.
resource "aws_dynamodb_table" "carts" {
  name             = "carts"
  billing_mode     = "PAY_PER_REQUEST"
  hash_key         = "p"
  stream_enabled   = true
  stream_view_type = "NEW_AND_OLD_IMAGES"

  attribute {
    name = "p"
    type = "S"
  }

  point_in_time_recovery {
    enabled = true
  }

  lifecycle {
    ignore_changes = [replica, tags, tags_all]
  }
}

resource "aws_dynamodb_table_replica" "carts" {
  region                 = "eu-west-1"
  global_table_arn       = aws_dynamodb_table.carts.arn
  point_in_time_recovery = true
  table_class_override   = "STANDARD_INFREQUENT_ACCESS"
  tags                   = { team = "europe" }
}

resource "aws_dynamodb_tag" "carts" {
  resource_arn = aws_dynamodb_table.carts.arn
  key          = "team"
  value        = "shop"
}

resource "aws_dynamodb_table_item" "cart" {
  table_name = aws_dynamodb_table.carts.name
  hash_key   = "p"
  item       = jsonencode({ p = { S = "a" }, lines = { L = [{ N = "1" }, { BOOL = true }] } })
}

resource "aws_dynamodb_table_export" "full" {
  table_arn        = aws_dynamodb_table.carts.arn
  export_type      = "FULL_EXPORT"
  export_format    = "ION"
  s3_bucket        = "exports"
  s3_prefix        = "/daily"
  s3_sse_algorithm = "AES256"
  depends_on       = [aws_dynamodb_table_item.cart, aws_dynamodb_table_replica.carts]
}

variable "is_like_aws" {
  type = bool
}

# AWS rejects an incremental export of less than 15 minutes.
resource "aws_dynamodb_table_export" "incremental" {
  count       = var.is_like_aws ? 0 : 1
  table_arn   = aws_dynamodb_table.carts.arn
  export_type = "INCREMENTAL_EXPORT"
  s3_bucket   = "exports"

  incremental_export_specification {
    export_from_time = aws_dynamodb_table_export.full.export_time
    export_view_type = "NEW_IMAGE"
  }
}

resource "aws_dynamodb_table" "imported" {
  name         = "imported"
  billing_mode = "PAY_PER_REQUEST"
  hash_key     = "p"

  attribute {
    name = "p"
    type = "S"
  }

  import_table {
    input_format           = "ION"
    input_compression_type = "GZIP"

    s3_bucket_source {
      bucket     = "exports"
      key_prefix = "${dirname(aws_dynamodb_table_export.full.manifest_files_s3_key)}/data/"
    }
  }
}

resource "aws_dynamodb_table" "restored" {
  name                   = "restored"
  billing_mode           = "PAY_PER_REQUEST"
  restore_source_name    = aws_dynamodb_table_item.cart.table_name
  restore_to_latest_time = true

  server_side_encryption {
    enabled = true
  }
}

# Separate resources manage this table's index and auto scaling.
resource "aws_dynamodb_table" "stock" {
  name           = "stock"
  hash_key       = "p"
  read_capacity  = 5
  write_capacity = 5

  attribute {
    name = "p"
    type = "S"
  }
}

resource "aws_dynamodb_global_secondary_index" "stock" {
  table_name = aws_dynamodb_table.stock.name
  index_name = "by-shelf"

  key_schema {
    attribute_name = "shelf"
    attribute_type = "S"
    key_type       = "HASH"
  }

  projection {
    projection_type    = "INCLUDE"
    non_key_attributes = ["count"]
  }

  provisioned_throughput {
    read_capacity_units  = 5
    write_capacity_units = 5
  }
}

resource "aws_appautoscaling_target" "reads" {
  service_namespace  = "dynamodb"
  resource_id        = "table/${aws_dynamodb_table.stock.name}"
  scalable_dimension = "dynamodb:table:ReadCapacityUnits"
  min_capacity       = 5
  max_capacity       = 50
  tags               = { team = "shop" }

  suspended_state {
    dynamic_scaling_in_suspended = true
  }
}

resource "aws_appautoscaling_policy" "reads" {
  name               = "reads"
  policy_type        = "TargetTrackingScaling"
  service_namespace  = "dynamodb"
  resource_id        = aws_appautoscaling_target.reads.resource_id
  scalable_dimension = aws_appautoscaling_target.reads.scalable_dimension

  target_tracking_scaling_policy_configuration {
    target_value      = 70
    scale_in_cooldown = 60

    predefined_metric_specification {
      predefined_metric_type = "DynamoDBReadCapacityUtilization"
    }
  }
}

resource "aws_appautoscaling_scheduled_action" "morning" {
  name               = "morning"
  service_namespace  = "dynamodb"
  resource_id        = aws_appautoscaling_target.reads.resource_id
  scalable_dimension = aws_appautoscaling_target.reads.scalable_dimension
  schedule           = "cron(0 8 * * ? *)"
  timezone           = "Europe/Lisbon"

  scalable_target_action {
    min_capacity = 5
    max_capacity = 50
  }
}
