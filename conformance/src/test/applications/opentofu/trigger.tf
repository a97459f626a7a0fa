terraform {
  required_providers {
    aws = { source = "registry.terraform.io/hashicorp/aws" }
  }
}

variable "is_changed" {
  type    = bool
  default = false
}

resource "aws_dynamodb_table" "orders" {
  name             = "orders"
  billing_mode     = "PAY_PER_REQUEST"
  hash_key         = "p"
  stream_enabled   = true
  stream_view_type = "NEW_IMAGE"

  attribute {
    name = "p"
    type = "S"
  }
}

resource "aws_lambda_event_source_mapping" "audit" {
  event_source_arn        = aws_dynamodb_table.orders.stream_arn
  function_name           = "audit"
  starting_position       = "LATEST"
  enabled                 = !var.is_changed
  batch_size              = var.is_changed ? 10 : 100
  function_response_types = ["ReportBatchItemFailures"]
  tags                    = var.is_changed ? { team = "shop" } : { stage = "test" }

  dynamic "filter_criteria" {
    for_each = var.is_changed ? [] : [1]
    content {
      filter {
        pattern = jsonencode({ eventName = ["INSERT"] })
      }
    }
  }

  dynamic "destination_config" {
    for_each = var.is_changed ? [1] : []
    content {
      on_failure {
        destination_arn = "arn:aws:s3:::failed"
      }
    }
  }
}
