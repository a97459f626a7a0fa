# The endpoint, the region and the credentials come from the environment. No check is skipped.
terraform {
  required_providers {
    aws = { source = "registry.terraform.io/hashicorp/aws" }
  }
}

variable "actions" {
  type    = list(string)
  default = ["dynamodb:GetItem"]
}

data "aws_caller_identity" "current" {}

resource "aws_dynamodb_table" "orders" {
  name         = "orders"
  billing_mode = "PAY_PER_REQUEST"
  hash_key     = "p"
  tags         = { team = "shop" }

  attribute {
    name = "p"
    type = "S"
  }
}

data "aws_iam_policy_document" "orders" {
  statement {
    actions   = var.actions
    resources = [aws_dynamodb_table.orders.arn]
  }
}

resource "aws_iam_policy" "orders" {
  name        = "orders"
  path        = "/shop/"
  description = "Use <orders> & nothing else"
  policy      = data.aws_iam_policy_document.orders.json
  tags        = { team = "shop" }
}

resource "aws_iam_user" "app" {
  name                 = "app"
  permissions_boundary = "arn:aws:iam::aws:policy/read-write"
  force_destroy        = true
  tags                 = { actions = length(var.actions) }
}

resource "aws_iam_access_key" "app" {
  user = aws_iam_user.app.name
}

resource "aws_iam_user_policy_attachment" "app" {
  user       = aws_iam_user.app.name
  policy_arn = aws_iam_policy.orders.arn
}

resource "aws_iam_user_policy" "app" {
  name = "list"
  user = aws_iam_user.app.name
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "dynamodb:ListTables", Resource = "*" }]
  })
}

resource "aws_iam_openid_connect_provider" "cluster" {
  url             = "https://issuer.invalid/cluster"
  client_id_list  = ["sts.amazonaws.com"]
  thumbprint_list = ["0123456789012345678901234567890123456789"]
}

resource "aws_iam_role" "pods" {
  name        = "pods"
  description = "${length(var.actions)} actions"
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Effect    = "Allow"
        Action    = "sts:AssumeRoleWithWebIdentity"
        Principal = { Federated = aws_iam_openid_connect_provider.cluster.arn }
      },
      {
        Effect    = "Allow"
        Action    = "sts:AssumeRole"
        Principal = { AWS = data.aws_caller_identity.current.account_id }
      },
    ]
  })
}

resource "aws_iam_role_policy" "pods" {
  role   = aws_iam_role.pods.name
  policy = data.aws_iam_policy_document.orders.json
}

resource "aws_iam_role_policy_attachment" "pods" {
  role       = aws_iam_role.pods.name
  policy_arn = "arn:aws:iam::aws:policy/AmazonDynamoDBReadOnlyAccess"
}

resource "aws_dynamodb_resource_policy" "orders" {
  resource_arn = aws_dynamodb_table.orders.arn
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Deny"
      Principal = { AWS = aws_iam_user.app.arn }
      Action    = "dynamodb:DeleteItem"
      Resource  = aws_dynamodb_table.orders.arn
    }]
  })
}

output "credentials" {
  value     = "${aws_iam_access_key.app.id} ${aws_iam_access_key.app.secret}"
  sensitive = true
}
